/** A transport on gRPC. It may use gRPC and the stable types of Synod. */
package com.example.grpc;
